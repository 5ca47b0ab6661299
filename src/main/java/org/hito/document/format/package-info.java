/** Parses uploaded PDF, ZIP, XML and mail files within limits, and judges them by their structure. */
@NullMarked
package org.hito.document.format;

import org.jspecify.annotations.NullMarked;
