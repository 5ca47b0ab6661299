/** The pages and REST endpoints of firm networks. */
@NullMarked
package org.hito.firms.network.web;

import org.jspecify.annotations.NullMarked;
