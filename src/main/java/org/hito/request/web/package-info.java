/** The pages and the API of requests. */
@NullMarked
package org.hito.request.web;

import org.jspecify.annotations.NullMarked;
