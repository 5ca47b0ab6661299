@NullMarked
package org.hito.publication.document.web;

import org.jspecify.annotations.NullMarked;
