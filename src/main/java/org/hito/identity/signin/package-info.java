/** Signs people in, logs each attempt and slows down repeated failures. */
@NullMarked
package org.hito.identity.signin;

import org.jspecify.annotations.NullMarked;
