/** The pages and REST endpoints for administrators. */
@org.jspecify.annotations.NullMarked
package org.hito.admin.web;
