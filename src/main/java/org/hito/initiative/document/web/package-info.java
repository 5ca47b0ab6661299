/** Evidence files over HTTP: uploaded as multipart, served as attachments that no browser runs. */
@NullMarked
package org.hito.initiative.document.web;

import org.jspecify.annotations.NullMarked;
