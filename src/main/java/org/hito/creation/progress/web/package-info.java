/** The pages and the API of phases and their steps. */
@NullMarked
package org.hito.creation.progress.web;

import org.jspecify.annotations.NullMarked;
