package io.scheduleddb.bench.chart;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;

/// A line chart in SVG. Its colors are legible on both white and black, because an embedded image
/// can't detect the page's background.
///
/// @param curves the curves, by name
record LineChart(String title, Axis x, Axis y, Map<String, NavigableMap<Double, Double>> curves) {
  private static final int WIDTH = 720;
  private static final int LEFT = 72;
  private static final int RIGHT = 700;
  private static final int TOP = 44;
  private static final int ROW = 20;
  private static final int HEIGHT = 280;

  /// The curves' colors, which differ in brightness as well as in hue.
  private static final List<String> COLORS =
      List.of("#3b82f6", "#e8710a", "#16a34a", "#b45be0", "#8b949e");

  private static final String STYLE =
      """
      <style>
      text { font: 13px system-ui, sans-serif; fill: #757d88 }
      .title { font-size: 15px; font-weight: 600 }
      .grid { stroke: #757d88; stroke-opacity: 0.3 }
      .curve { fill: none; stroke-width: 2.5; stroke-linejoin: round }
      </style>
      """;

  String svg() {
    int top = TOP + ROW * curves.size();
    StringBuilder svg = new StringBuilder();
    svg.append(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\">%n"
            .formatted(WIDTH, top + HEIGHT + 52));
    svg.append("<title>").append(escaped(title)).append("</title>\n").append(STYLE);
    text(svg, "title", LEFT, 20, "start", title);
    grid(svg, top);
    int number = 0;
    for (Map.Entry<String, NavigableMap<Double, Double>> curve : curves.entrySet()) {
      String color = COLORS.get(number % COLORS.size());
      legend(svg, TOP + ROW * number, color, curve.getKey());
      curve(svg, top, color, curve.getValue());
      number++;
    }
    return svg.append("</svg>\n").toString();
  }

  private void grid(StringBuilder svg, int top) {
    int bottom = top + HEIGHT;
    for (double tick : y.ticks()) {
      double at = bottom - HEIGHT * y.position(tick);
      line(svg, LEFT, at, RIGHT, at);
      text(svg, "", LEFT - 8, at + 4, "end", Axis.label(tick));
    }
    for (double tick : x.ticks()) {
      double at = across(tick);
      line(svg, at, bottom, at, bottom + 5);
      text(svg, "", at, bottom + 20, "middle", Axis.label(tick));
    }
    text(svg, "", (LEFT + RIGHT) / 2.0, bottom + 42, "middle", x.title());
    text(svg, "", RIGHT, 20, "end", y.title());
  }

  private double across(double value) {
    return LEFT + (RIGHT - LEFT) * x.position(value);
  }

  private static void legend(StringBuilder svg, int at, String color, String name) {
    svg.append(
        "<circle cx=\"%d\" cy=\"%d\" r=\"5\" fill=\"%s\"/>%n".formatted(LEFT + 5, at, color));
    text(svg, "", LEFT + 18, at + 4, "start", name);
  }

  private void curve(
      StringBuilder svg, int top, String color, NavigableMap<Double, Double> points) {
    StringBuilder path = new StringBuilder();
    StringBuilder dots = new StringBuilder();
    points.forEach((over, value) -> {
      double left = across(over);
      double down = top + HEIGHT * (1 - y.position(value));
      path.append(path.isEmpty() ? "M" : " L")
          .append(number(left))
          .append(' ')
          .append(number(down));
      dots.append(
          "<circle cx=\"%s\" cy=\"%s\" r=\"4\" fill=\"%s\"><title>%s: %s</title></circle>%n"
              .formatted(number(left), number(down), color, Axis.label(over), Axis.label(value)));
    });
    svg.append("<path class=\"curve\" stroke=\"%s\" d=\"%s\"/>%n".formatted(color, path));
    svg.append(dots);
  }

  private static void line(StringBuilder svg, double x1, double y1, double x2, double y2) {
    svg.append(
        "<line class=\"grid\" x1=\"%s\" y1=\"%s\" x2=\"%s\" y2=\"%s\"/>%n"
            .formatted(number(x1), number(y1), number(x2), number(y2)));
  }

  private static void text(
      StringBuilder svg, String kind, double x, double y, String anchor, String text) {
    svg.append(
        "<text%s x=\"%s\" y=\"%s\" text-anchor=\"%s\">%s</text>%n"
            .formatted(
                kind.isEmpty() ? "" : " class=\"" + kind + "\"",
                number(x),
                number(y),
                anchor,
                escaped(text)));
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
