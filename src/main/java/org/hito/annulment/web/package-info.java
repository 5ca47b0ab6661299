/** The page that annuls a record, and the list of record types. */
@NullMarked
package org.hito.annulment.web;

import org.jspecify.annotations.NullMarked;
