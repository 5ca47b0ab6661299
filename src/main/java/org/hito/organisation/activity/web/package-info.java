/** The API of activity codes. */
@NullMarked
package org.hito.organisation.activity.web;

import org.jspecify.annotations.NullMarked;
