/**
 * The members' agreement of an initiative, which states the rights and duties of its member organisations, and its
 * signatures.
 */
@NullMarked
package org.hito.operation.agreement;

import org.jspecify.annotations.NullMarked;
