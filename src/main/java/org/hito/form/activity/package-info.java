/** The Colombian classification of economic activities (CIIU Rev. 4 A.C., DANE), searchable by everyday words. */
@NamedInterface("activity")
@NullMarked
package org.hito.form.activity;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
