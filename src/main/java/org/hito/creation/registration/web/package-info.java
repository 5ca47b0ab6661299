/** The REST endpoints for reading initiatives. */
@NullMarked
package org.hito.creation.registration.web;

import org.jspecify.annotations.NullMarked;
