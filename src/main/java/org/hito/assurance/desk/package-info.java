/** The auditor's search across the audit log, and samples of decisions for review. This package only reads. */
@NamedInterface("desk")
@NullMarked
package org.hito.assurance.desk;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
