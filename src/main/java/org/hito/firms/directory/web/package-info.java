/** The pages and REST endpoints of the business directory, which lists what participating firms offer and seek. */
@NullMarked
package org.hito.firms.directory.web;

import org.jspecify.annotations.NullMarked;
