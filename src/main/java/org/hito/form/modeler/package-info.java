/** The implicit defaults in forms saved by Camunda Modeler. */
@NullMarked
package org.hito.form.modeler;

import org.jspecify.annotations.NullMarked;
