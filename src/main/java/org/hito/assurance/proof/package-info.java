/**
 * Hands out what an auditor needs to check a decision, an initiative or everything without this server: the records, their entries,
 * the signed checkpoints, and a program that compares them. It only reads. Other modules prove their reports with an {@link org.hito.assurance.proof.Excerpt}.
 */
@NamedInterface("proof")
@NullMarked
package org.hito.assurance.proof;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
