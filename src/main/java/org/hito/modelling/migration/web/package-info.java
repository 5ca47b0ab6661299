/** The pages and the API of migrations. */
@NullMarked
package org.hito.modelling.migration.web;

import org.jspecify.annotations.NullMarked;
