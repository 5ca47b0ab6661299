@NullMarked
package org.hito.dashboard.search.web;

import org.jspecify.annotations.NullMarked;
