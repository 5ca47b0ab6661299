package org.hito.creation.map;

import java.util.List;
import org.hito.platform.print.Drawing;

/** @param undrawn one sentence for each answer that the drawing cannot show */
public record MapDrawing(Drawing drawing, List<String> undrawn) {}
