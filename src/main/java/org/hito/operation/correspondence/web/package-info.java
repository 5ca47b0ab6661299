/** The pages and the API of correspondence. */
@NullMarked
package org.hito.operation.correspondence.web;

import org.jspecify.annotations.NullMarked;
