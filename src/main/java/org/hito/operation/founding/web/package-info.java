/**
 * The page and REST endpoint for an initiative's progress in setting up its advisory council, director and working
 * groups.
 */
@NullMarked
package org.hito.operation.founding.web;

import org.jspecify.annotations.NullMarked;
