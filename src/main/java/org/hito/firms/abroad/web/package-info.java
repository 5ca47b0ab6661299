/** The pages of firms' progress in foreign markets. */
@NullMarked
package org.hito.firms.abroad.web;

import org.jspecify.annotations.NullMarked;
