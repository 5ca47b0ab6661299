/** Makes the OpenAPI document exact: required and nullable fields, and the content types of files. */
@NullMarked
package org.hito.platform.openapi;

import org.jspecify.annotations.NullMarked;
