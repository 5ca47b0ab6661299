/** Pages and endpoints for whoever runs Hito. */
@org.jspecify.annotations.NullMarked
package org.hito.admin.web;
