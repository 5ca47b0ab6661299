/** Networks of firms, for people and programs. */
@NullMarked
package org.hito.firms.network.web;

import org.jspecify.annotations.NullMarked;
