// Command go_names prints the exported names of the module in the working directory, with their types.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

func main() {
	manifest, err := os.ReadFile("go.mod")
	check(err)
	module := string(regexp.MustCompile(`(?m)^module (\S+)`).FindSubmatch(manifest)[1])
	check(filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		check(err)
		if entry.IsDir() && (entry.Name() == "internal" || entry.Name() == "testdata") {
			return fs.SkipDir
		}
		if strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go") {
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			check(err)
			if file.Name.Name != "main" {
				printFile(filepath.Join(module, filepath.Dir(path))+" "+file.Name.Name+".", file)
			}
		}
		return nil
	}))
}

func printFile(prefix string, file *ast.File) {
	for _, declaration := range file.Decls {
		switch declaration := declaration.(type) {
		case *ast.FuncDecl:
			name := declaration.Name.Name
			if declaration.Recv != nil {
				receiver := strings.TrimPrefix(types.ExprString(declaration.Recv.List[0].Type), "*")
				name = receiver + "." + name
			}
			if declaration.Name.IsExported() && ast.IsExported(name) {
				fmt.Println(prefix+name, describe(declaration.Type))
			}
		case *ast.GenDecl:
			for _, spec := range declaration.Specs {
				printSpec(prefix, spec)
			}
		}
	}
}

func printSpec(prefix string, spec ast.Spec) {
	switch spec := spec.(type) {
	case *ast.ValueSpec:
		for _, name := range spec.Names {
			if name.IsExported() {
				fmt.Println(prefix + name.Name)
			}
		}
	case *ast.TypeSpec:
		if !spec.Name.IsExported() {
			return
		}
		fmt.Println(prefix + spec.Name.Name)
		switch definition := spec.Type.(type) {
		case *ast.StructType:
			printMembers(prefix+spec.Name.Name, definition.Fields)
		case *ast.InterfaceType:
			printMembers(prefix+spec.Name.Name, definition.Methods)
		default:
			fmt.Println(prefix+spec.Name.Name, "is", describe(definition))
		}
	}
}

func printMembers(owner string, members *ast.FieldList) {
	for _, member := range members.List {
		if len(member.Names) == 0 {
			fmt.Println(owner, "embeds", describe(member.Type))
		}
		for _, name := range member.Names {
			if name.IsExported() {
				fmt.Println(owner+"."+name.Name, describe(member.Type))
			}
		}
	}
}

// describe writes a type without the names of parameters, which no caller depends on.
func describe(expression ast.Expr) string {
	function, isFunction := expression.(*ast.FuncType)
	if !isFunction {
		return types.ExprString(expression)
	}
	return "func(" + typesOf(function.Params) + ") (" + typesOf(function.Results) + ")"
}

func typesOf(fields *ast.FieldList) string {
	var listed []string
	if fields != nil {
		for _, field := range fields.List {
			for range max(len(field.Names), 1) {
				listed = append(listed, describe(field.Type))
			}
		}
	}
	return strings.Join(listed, ", ")
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
