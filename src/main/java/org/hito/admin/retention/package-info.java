/** Data retention: how long data are stored and why, retention holds, and the erasure of personal data (Ley 1581 de 2012). */
@NullMarked
package org.hito.admin.retention;

import org.jspecify.annotations.NullMarked;
