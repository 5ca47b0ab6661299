/** What people of a firm see and say who sign in for it: the things of their own firm and nothing else. */
@NullMarked
package org.hito.firms.own;

import org.jspecify.annotations.NullMarked;
