/** Signs the entries that each commit appends to an audit stream, with a key stored outside the database. */
@NullMarked
package org.hito.audit.commit;

import org.jspecify.annotations.NullMarked;
