/** Colombia's identifiers: tax ids (NIT), phone numbers, municipalities (DIVIPOLA) and economic activities (CIIU). */
@NullMarked
package org.hito.platform.colombia;

import org.jspecify.annotations.NullMarked;
