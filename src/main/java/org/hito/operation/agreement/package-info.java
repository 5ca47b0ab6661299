/** The members' agreement of an initiative, with its rights and duties (Q27), and its signatures. */
@NullMarked
package org.hito.operation.agreement;

import org.jspecify.annotations.NullMarked;
