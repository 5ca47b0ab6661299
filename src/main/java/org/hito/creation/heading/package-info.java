/** Words the forms of the creation phases for their readers, in dossiers and in revisions. */
@NullMarked
package org.hito.creation.heading;

import org.jspecify.annotations.NullMarked;
