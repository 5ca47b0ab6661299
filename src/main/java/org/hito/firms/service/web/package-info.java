/** The pages and REST endpoints of services and their deliveries. */
@org.jspecify.annotations.NullMarked
package org.hito.firms.service.web;
