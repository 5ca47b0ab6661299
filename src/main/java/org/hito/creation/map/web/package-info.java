/** The cluster map's page, files and preview. */
@NullMarked
package org.hito.creation.map.web;

import org.jspecify.annotations.NullMarked;
