/** The features of firm accounts, which can read and change only their own firm's data. */
@NullMarked
package org.hito.firms.own;

import org.jspecify.annotations.NullMarked;
