/** The pages of firms' progress in foreign markets. */
@NullMarked
package org.hito.firms.market.web;

import org.jspecify.annotations.NullMarked;
