/** The pages on which firms answer questions without an account. */
@NullMarked
package org.hito.firms.question.web;

import org.jspecify.annotations.NullMarked;
