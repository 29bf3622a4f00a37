<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.syndic</groupId>
    <artifactId>syndic-parent</artifactId>
    <version>0.6.0</version>
  </parent>
  <artifactId>syndic-junit</artifactId>
  <description>A JUnit extension that runs a Syndic test network.</description>

  <dependencies>
    <dependency>
      <groupId>org.syndic</groupId>
      <artifactId>syndic-sdk</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>
