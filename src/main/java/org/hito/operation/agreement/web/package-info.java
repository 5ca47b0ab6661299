/** The pages and REST endpoint for the members' agreement. */
@NullMarked
package org.hito.operation.agreement.web;

import org.jspecify.annotations.NullMarked;
