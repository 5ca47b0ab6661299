/** Read-only pages and REST endpoints that show history and current status. */
@org.jspecify.annotations.NullMarked
package org.hito.dashboard.web;
