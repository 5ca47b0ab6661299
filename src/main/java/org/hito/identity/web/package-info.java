/**
 * Authentication: the application's security filter chains, sign-in, tokens and the user account pages. Permissions are
 * checked by the use cases, never here.
 */
@NullMarked
package org.hito.identity.web;

import org.jspecify.annotations.NullMarked;
