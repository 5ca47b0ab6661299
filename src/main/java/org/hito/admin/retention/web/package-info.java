/** Pages and endpoints on how long things are kept. */
@NullMarked
package org.hito.admin.retention.web;

import org.jspecify.annotations.NullMarked;
