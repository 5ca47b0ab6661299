/** The policies, plans and governments that back an initiative, their end dates, and the preparations for those ends. */
@NullMarked
package org.hito.operation.continuity;

import org.jspecify.annotations.NullMarked;
