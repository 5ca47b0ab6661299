/** The features of firm accounts, which can read and change only their own firm's data. */
@NullMarked
package org.hito.firms.portal;

import org.jspecify.annotations.NullMarked;
